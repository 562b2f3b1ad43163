package io.suanpan.backoffice.settle;

/**
 * Row of the list of merchants.
 *
 * @param account        account that receives its payments
 * @param reserveAccount account of its rolling reserve; 0 = none
 * @param fault          reason why the row is not valid, and then only the account counts, or is 0; null = it is valid
 */
record Merchant(long account, long reserveAccount, Terms terms, Party party, Address address, String fault) {}

package io.suanpan.backoffice.settle;

/**
 * Row of the list of merchants.
 *
 * @param account        account that receives its payments
 * @param reserveAccount account of its rolling reserve; 0 = none
 */
record Merchant(long account, long reserveAccount, Terms terms, Party party) {}

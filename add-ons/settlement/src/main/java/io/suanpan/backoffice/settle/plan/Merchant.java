package io.suanpan.backoffice.settle.plan;

import io.suanpan.backoffice.settle.calculation.Terms;

/**
 * Row of the list of merchants.
 *
 * @param account        account that receives its payments
 * @param reserveAccount account of its rolling reserve; 0 = none
 * @param fault          reason why the row is not valid, and then only the account counts, or is 0; null = it is valid
 */
public record Merchant(long account, long reserveAccount, Terms terms, Party party, Address address, String fault) {}

package io.suanpan.engine.command;

/**
 * Name by which calls know an order.
 *
 * @param scope  empty = none
 * @param number number of the order
 */
public record OrderName(String scope, String number) {}

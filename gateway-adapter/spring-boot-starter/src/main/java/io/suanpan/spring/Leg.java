package io.suanpan.spring;

/** Amount in minor units that a movement takes from one account to another. */
final class Leg {
    final long from;
    final long to;
    final long amount;

    Leg(final long from, final long to, final long amount) {
        this.from = from;
        this.to = to;
        this.amount = amount;
    }
}

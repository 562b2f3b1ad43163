package com.jeequan.jeepay.pay.rqrs.refund;

/** Stand-in with the members that the Suanpan classes use. */
public class RefundOrderRQ {}

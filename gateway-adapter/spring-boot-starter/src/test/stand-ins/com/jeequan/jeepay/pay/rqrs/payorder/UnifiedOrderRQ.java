package com.jeequan.jeepay.pay.rqrs.payorder;

/** Stand-in with the members that the Suanpan classes use. */
public class UnifiedOrderRQ {}

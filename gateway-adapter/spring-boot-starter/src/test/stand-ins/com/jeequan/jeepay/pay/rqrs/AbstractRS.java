package com.jeequan.jeepay.pay.rqrs;

/** Stand-in with the members that the Suanpan classes use. */
public class AbstractRS {}

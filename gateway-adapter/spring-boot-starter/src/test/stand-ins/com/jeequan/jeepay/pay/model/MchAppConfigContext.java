package com.jeequan.jeepay.pay.model;

/** Stand-in with the members that the Suanpan classes use. */
public class MchAppConfigContext {}

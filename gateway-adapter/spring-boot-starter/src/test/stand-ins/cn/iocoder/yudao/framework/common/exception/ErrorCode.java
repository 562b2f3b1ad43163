package cn.iocoder.yudao.framework.common.exception;

/** Stand-in with the members that the Suanpan classes use. */
public record ErrorCode(String name) {}

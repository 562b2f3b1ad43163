package cn.iocoder.yudao.framework.common.exception;

/** Stand-in with the members that the Suanpan classes use. */
public class ServiceException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public ServiceException(final ErrorCode code) {
        super(code.name());
    }
}

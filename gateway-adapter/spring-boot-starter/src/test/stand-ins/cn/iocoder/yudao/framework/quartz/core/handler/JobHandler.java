package cn.iocoder.yudao.framework.quartz.core.handler;

/** Stand-in with the members that the Suanpan classes use. */
public interface JobHandler {
    String execute(String param) throws Exception;
}

package io.suanpan.seata;

import io.suanpan.client.Coordinator.Participant;
import java.lang.reflect.Method;
import java.util.Locale;
import org.apache.seata.rm.tcc.TCCResource;
import org.apache.seata.rm.tcc.api.BusinessActionContext;

/**
 * Target of Seata's second phase for one resource, and the format of a branch. Seata's server stores branches, so every later release must
 * read this format. Seata calls the methods by reflection, on its threads, and calls them again if they throw.
 */
final class SecondPhase {
    /** Width of the column {@code application_data} in the database of Seata's server. MySQL can cut a longer text without an error. */
    private static final int MAX_DATA = 2_000;

    private volatile Participant participant;

    /** Writes a branch as Seata's TCC expects it. The JSON is ASCII, so the character set of the server's database cannot damage it. */
    static String data(final String branch) {
        final StringBuilder json = new StringBuilder("{\"actionContext\":{\"branch\":\"");
        for (int i = 0; i < branch.length(); i++) {
            final char c = branch.charAt(i);
            if (c == '\t' || c == '\n') {
                json.append(c == '\t' ? "\\t" : "\\n");
            } else if (c < ' ' || c > '~' || c == '"' || c == '\\') {
                json.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
            } else {
                json.append(c);
            }
        }
        if (json.append("\"}}").length() > MAX_DATA) {
            throw new IllegalArgumentException("the call needs " + json.length() + " characters as a branch, but Seata stores " + MAX_DATA
                + "; split it into calls with fewer shares");
        }
        return json.toString();
    }

    /** Describes this target for Seata, and gives its branches to a participant from now on. */
    TCCResource resource(final String name, final Participant next) {
        participant = next;
        final TCCResource resource = new TCCResource();
        resource.setActionName(name);
        resource.setTargetBean(this);
        resource.setCommitMethodName("confirm");
        resource.setCommitMethod(method("confirm"));
        resource.setCommitArgsClasses(new Class<?>[] {BusinessActionContext.class});
        resource.setRollbackMethodName("cancel");
        resource.setRollbackMethod(method("cancel"));
        resource.setRollbackArgsClasses(new Class<?>[] {BusinessActionContext.class});
        return resource;
    }

    void confirm(final BusinessActionContext context) {
        participant.confirm((String) context.getActionContext("branch"));
    }

    void cancel(final BusinessActionContext context) {
        participant.cancel((String) context.getActionContext("branch"));
    }

    private static Method method(final String name) {
        try {
            final Method method = SecondPhase.class.getDeclaredMethod(name, BusinessActionContext.class);
            method.setAccessible(true);
            return method;
        } catch (final NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }
}

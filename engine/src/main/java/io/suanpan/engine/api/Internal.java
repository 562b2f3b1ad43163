package io.suanpan.engine.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the types of a package, or one member of an API type, as not API. They are public only for Suanpan's other packages, and
 * can change in any release. {@code docs/reference/api.md} lists the API.
 *
 * <p>On a member, write it as the first annotation and on a line of its own: {@code config/api-sources} finds it there.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.PACKAGE, ElementType.CONSTRUCTOR, ElementType.METHOD, ElementType.FIELD})
public @interface Internal {
    /** Simple names of the package's types that are API. */
    String[] except() default {};
}

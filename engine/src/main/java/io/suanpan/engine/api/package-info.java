/** Annotation that separates the internals from the API. Uses nothing. */
@Internal
package io.suanpan.engine.api;

/** Whole standalone node in the process of an application. */
package io.suanpan.standalone;

/**
 * Data that released builds have written, which every later build must open. It is in {@code src/test/resources/released}, and never
 * changes. {@code src/test/python/write_released_data.py} writes that of the next release.
 */
package io.suanpan.node.golden;

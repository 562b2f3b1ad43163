/**
 * Micro-benchmarks with JMH, each for one step. {@code suanpan bench --micro} runs them. For figures of the whole
 * engine use the load generator.
 */
@Internal
package io.suanpan.benchmarks.micro;

import io.suanpan.engine.api.Internal;

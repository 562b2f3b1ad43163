/**
 * Counters for the hot path: they allocate nothing and take no lock. The ring, the journal and the ports write them; the HTTP
 * server reads them at each scrape.
 */
package io.suanpan.engine.metrics;

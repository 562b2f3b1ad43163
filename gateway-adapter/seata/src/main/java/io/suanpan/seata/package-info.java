/**
 * Apache Seata as the {@link io.suanpan.client.Coordinator} of wallet calls and of payments between clusters. This is the only package that
 * uses Seata. It knows no money: the client and the starter do the try, confirm and cancel. The second phase runs on Seata's threads.
 */
package io.suanpan.seata;

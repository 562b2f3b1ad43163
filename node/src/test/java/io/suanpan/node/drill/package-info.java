/** Drills: nodes that the launcher starts as users do, under orders and kills. The independent model judges every answer. */
package io.suanpan.node.drill;

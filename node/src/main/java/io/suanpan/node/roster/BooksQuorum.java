package io.suanpan.node.roster;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Result of comparing a voter's books with the answers of the others. Only a member whose books a majority shares may connect to others.
 * Two majorities have a member in common, so members with different books never meet, whoever is silent.
 */
enum BooksQuorum {
    /** A majority has these books, or this member has none yet. */
    SHARED,
    /** Too few members answer, and none has other books. */
    SILENT,
    /** A member has other books, and too few answer to tell which are the cluster's. */
    DISPUTED,
    /** A majority has other books. */
    OUTVOTED;

    static BooksQuorum of(final Standing self, final Map<Integer, Standing> others) {
        final int majority = Roster.majority(self.roster().members());
        final int different = others.size() - alike(self, others).size();
        // A voter that does not know its books takes those of its leader, so it cannot decide between two.
        final long same = 1 + alike(self, others).values().stream()
            .filter(other -> other.knowsBooks() || (other.votes() && different == 0)).count();
        if (self.books().isEmpty() || same >= majority) {
            return SHARED;
        }
        return different == 0 ? SILENT : different < majority ? DISPUTED : OUTVOTED;
    }

    /** Answers without those of members with other books, whose lists and terms say nothing about this cluster. */
    static Map<Integer, Standing> alike(final Standing self, final Map<Integer, Standing> others) {
        return others.entrySet().stream().filter(other -> !other.getValue().hasOtherBooksThan(self))
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Returns true if a member may start its parts. It need not wait for silent members: it does not connect without them. */
    boolean letsStart() {
        return this == SHARED || this == SILENT;
    }

    /** Finding and remedy, for the operator; empty = all is well. */
    static String reason(final Standing self, final Map<Integer, Standing> others) {
        final String different = new TreeMap<>(others).entrySet().stream().filter(other -> other.getValue().hasOtherBooksThan(self))
            .map(other -> "member " + other.getKey() + " has " + other.getValue().books()).collect(Collectors.joining(", "));
        final String finding = "(ledger/time of its last restore): this member has " + self.books() + ", but " + different + ". ";
        return switch (of(self, others)) {
            case SHARED -> different.isEmpty() ? "" : "a minority has other books " + finding + "See the log there";
            case SILENT -> "too few members answer at their UDP port +5 to compare the books. Start them, or open that port";
            case DISPUTED -> "the members have different books " + finding + "Start all members, so that the majority decides";
            case OUTVOTED -> "its directory has other books than the majority " + finding + "Stop this member, and move its directory"
                + " aside. Start it with the right directory, or with an empty one";
        };
    }
}

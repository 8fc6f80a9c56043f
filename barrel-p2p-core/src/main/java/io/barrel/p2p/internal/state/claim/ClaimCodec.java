package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.internal.base.framing.Protobufs;
import io.barrel.p2p.internal.base.proto.ClaimProto;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.claim.Claim.HandOver;
import io.barrel.p2p.internal.state.claim.NameSharing.ScopedParticipant;
import io.barrel.p2p.internal.state.scope.ScopeCodec;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Writes claims as values of a replica's entries, and reads them. Stateless; any thread. */
final class ClaimCodec {

    /** Maximum bytes of all hand-overs. The rest is left out, and its successors take the seats a second later. */
    private static final int MAX_HAND_OVERS = 32 << 10;

    private ClaimCodec() {}

    /** The value of a node that cannot be in a conflict. */
    static ByteString encode(Claim claim, Scope scope) {
        return builder(claim, scope).build().toByteString();
    }

    static ByteString encode(Claim claim, ScopedParticipant party) {
        return builder(claim, party.scope())
                .setSeniority(party.seniority())
                .setYields(party.yields())
                .build()
                .toByteString();
    }

    private static ClaimProto.ClaimValue.Builder builder(Claim claim, Scope scope) {
        ClaimProto.ClaimValue.Builder to = ClaimProto.ClaimValue.newBuilder()
                .setSeats(claim.seats())
                .setPriority(claim.priority())
                .setPreempt(claim.preempt())
                .setEligible(claim.eligible())
                .setJoined(claim.joined())
                .setExclusive(claim.exclusive())
                .setScope(ScopeCodec.encode(scope));
        to.addAllHeld(byTerm(claim.held())).addAllWanted(byTerm(claim.wanted()));
        int bytes = 0;
        for (HandOver handed : claim.handOvers()) {
            ClaimProto.HandedSeats seats = ClaimProto.HandedSeats.newBuilder()
                    .setHeir(handed.successor().value())
                    .setTerm(handed.term())
                    .addAllSeats(new TreeSet<>(handed.seats()))
                    .build();
            bytes += seats.getSerializedSize();
            if (bytes > MAX_HAND_OVERS) {
                break;
            }
            to.addHanded(seats);
        }
        return to;
    }

    private static List<ClaimProto.HeldSeats> byTerm(Map<Integer, Long> terms) {
        Map<Long, Set<Integer>> byTerm = new TreeMap<>();
        terms.forEach((seat, term) ->
                byTerm.computeIfAbsent(term, key -> new TreeSet<>()).add(seat));
        List<ClaimProto.HeldSeats> held = new ArrayList<>();
        byTerm.forEach((term, seats) -> held.add(ClaimProto.HeldSeats.newBuilder()
                .setTerm(term)
                .addAllSeats(seats)
                .build()));
        return held;
    }

    /**
     * Reads a value.
     *
     * @throws MalformedInputException if it is not a claim, or exceeds a bound
     */
    static Claim decode(ByteString value) {
        ClaimProto.ClaimValue from = parse(value);
        int seats = from.getSeats();
        if (seats < 1 || seats > ClaimOptions.MAX_SEATS) {
            throw new MalformedInputException(
                    "a group has 1 to " + ClaimOptions.MAX_SEATS + " seats, found " + Integer.toUnsignedString(seats));
        }
        List<HandOver> handed = new ArrayList<>();
        int listed = 0;
        for (ClaimProto.HandedSeats handedSeats : from.getHandedList()) {
            checkTerm(handedSeats.getTerm());
            listed += handedSeats.getSeatsCount();
            if (listed > seats) {
                throw new MalformedInputException("more seats are handed over than the group has");
            }
            handedSeats.getSeatsList().forEach(seat -> checkedSeat(seat, seats));
            handed.add(new HandOver(
                    NodeId.of(handedSeats.getHeir()),
                    handedSeats.getTerm(),
                    Set.copyOf(new TreeSet<>(handedSeats.getSeatsList()))));
        }
        if (from.getJoined() < 0) {
            throw new MalformedInputException("a stamp is negative");
        }
        return new Claim(
                seats,
                from.getPriority(),
                from.getPreempt(),
                from.getEligible(),
                from.getJoined(),
                terms(from.getHeldList(), seats),
                terms(from.getWantedList(), seats),
                handed,
                from.getExclusive());
    }

    /**
     * Reads what a value says about its owner.
     *
     * @throws MalformedInputException if it is not valid
     */
    static ScopedParticipant party(NodeId owner, ByteString value) {
        ClaimProto.ClaimValue from = parse(value);
        if (from.getSeniority() < 0) {
            throw new MalformedInputException("a stamp is negative");
        }
        long seniority = from.getSeniority() == Seniority.ABSENT ? from.getJoined() : from.getSeniority();
        return new ScopedParticipant(owner, ScopeCodec.decode(from.getScope()), seniority, from.getYields());
    }

    static ByteString encode(LeaseStatus status) {
        return ClaimProto.ClaimValue.newBuilder()
                .setSeats(1)
                .setScope(ScopeCodec.encode(status.scope()))
                .setLease(ClaimProto.LeaseStatus.newBuilder()
                        .setConfirmed(status.confirmed())
                        .setWorking(status.working())
                        .setHolder(status.holder())
                        .setConfirmsMillis((int) status.confirmsMillis())
                        .setContested(status.contested())
                        .setIntact(status.intact())
                        .setSideSize(status.sideSize()))
                .build()
                .toByteString();
    }

    static LeaseStatus leaseStatus(ByteString value) {
        ClaimProto.ClaimValue claim = parse(value);
        ClaimProto.LeaseStatus from = claim.getLease();
        return new LeaseStatus(
                ScopeCodec.decode(claim.getScope()),
                from.getConfirmed(),
                from.getWorking(),
                from.getHolder(),
                Math.min(Confirmations.MILLIS, Integer.toUnsignedLong(from.getConfirmsMillis())),
                from.getContested(),
                from.getIntact(),
                from.getSideSize());
    }

    private static ClaimProto.ClaimValue parse(ByteString value) {
        return Protobufs.parse("a claim", () -> ClaimProto.ClaimValue.parseFrom(value));
    }

    private static Map<Integer, Long> terms(List<ClaimProto.HeldSeats> from, int seats) {
        Map<Integer, Long> terms = new HashMap<>();
        for (ClaimProto.HeldSeats heldSeats : from) {
            checkTerm(heldSeats.getTerm());
            for (int seat : heldSeats.getSeatsList()) {
                if (terms.put(checkedSeat(seat, seats), heldSeats.getTerm()) != null) {
                    throw new MalformedInputException("seat " + seat + " is claimed twice");
                }
            }
        }
        return terms;
    }

    private static void checkTerm(long term) {
        if (term <= 0) {
            throw new MalformedInputException("a term must be greater than 0, found " + term);
        }
    }

    private static int checkedSeat(int seat, int seats) {
        if (seat < 0 || seat >= seats) {
            throw new MalformedInputException(
                    "there is no seat " + Integer.toUnsignedString(seat) + " in a group of " + seats);
        }
        return seat;
    }
}

package io.barrel.p2p.spring.boot.liveness;

/**
 * One revision of the pods' specification.
 *
 * @param password the version of the database's password
 */
record Template(int revision, Defect defect, int password) {

    /** What is wrong with the pods of a revision. */
    enum Defect {
        NONE,
        /** The container never starts, as in {@code ImagePullBackOff}. */
        NO_IMAGE,
        WRONG_COOKIE,
        /** No packet passes between such a pod and any other. */
        UDP_BLOCKED,
        /** Such pods reach only each other. */
        UDP_BLOCKED_TO_OLD_PODS
    }

    /** Whether packets pass between a pod of this revision and one of another. */
    boolean reaches(Template other) {
        return defect != Defect.UDP_BLOCKED
                && other.defect != Defect.UDP_BLOCKED
                && (defect == Defect.UDP_BLOCKED_TO_OLD_PODS) == (other.defect == Defect.UDP_BLOCKED_TO_OLD_PODS);
    }

    String cookie() {
        return defect == Defect.WRONG_COOKIE ? "mistaken" : "production";
    }

    @Override
    public String toString() {
        return "revision " + revision + (defect == Defect.NONE ? "" : " (" + defect + ")");
    }
}

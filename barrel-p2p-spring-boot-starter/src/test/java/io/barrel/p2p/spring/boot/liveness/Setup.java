package io.barrel.p2p.spring.boot.liveness;

import java.util.SplittableRandom;

/**
 * How an application is deployed. Pods of a StatefulSet keep their names and volumes; those of a Deployment do not.
 *
 * @param maxSurge of a Deployment, whose {@code maxUnavailable} is 0
 * @param serverCache how many seconds the DNS server keeps an answer
 * @param jvmCache how many seconds a process keeps an answer
 * @param seedNodes how many of the first pods are seed nodes at fixed addresses; 0 if DNS lists all pods
 */
record Setup(
        boolean statefulSet,
        int replicas,
        int maxSurge,
        boolean database,
        int serverCache,
        int jvmCache,
        int seedNodes) {

    /** From this size on, a node knows more members than its active view holds, also while three are down. */
    private static final int LARGE = 10;

    static Setup draw(SplittableRandom random) {
        return new Setup(
                random.nextInt(3) == 0,
                new int[] {1, 1, 2, 2, 3}[random.nextInt(5)],
                random.nextInt(4) == 0 ? 2 : 1,
                random.nextInt(5) < 2,
                random.nextBoolean() ? 30 : 5,
                random.nextBoolean() ? 30 : 5,
                0);
    }

    Setup asDeployment(int surge, boolean withDatabase) {
        return new Setup(false, replicas, surge, withDatabase, serverCache, jvmCache, seedNodes);
    }

    Setup withSeedNodes(int count) {
        return new Setup(true, LARGE + replicas - 1, maxSurge, false, serverCache, jvmCache, count);
    }

    /** Whether data outlives the pods. */
    boolean isDurable() {
        return statefulSet || database;
    }
}

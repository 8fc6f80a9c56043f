package io.barrel.p2p.spring.boot.liveness;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Replaces pods as Kubernetes' controllers of a Deployment and of a parallel StatefulSet do in a rolling update. */
final class Controller {

    private final Setup setup;
    private final Kubelet kubelet;
    private final Story story;
    private Template template = new Template(1, Template.Defect.NONE, 0);
    private int revisions = 1;
    private int names;

    Controller(Setup setup, Kubelet kubelet, Story story) {
        this.setup = setup;
        this.kubelet = kubelet;
        this.story = story;
    }

    Template template() {
        return template;
    }

    /** Begins to roll out a new revision, with the password that is valid now. */
    void rollOut(Template.Defect defect) {
        template = new Template(++revisions, defect, kubelet.database.password);
        story.tell("the operator rolls out " + template);
    }

    void undo(Template earlier) {
        template = earlier;
        story.tell("the operator returns to " + template);
    }

    /** The pods that it counts, oldest first. */
    List<Pod> pods() {
        return kubelet.pods.stream().filter(Pod::isManaged).toList();
    }

    /** Whether all replicas are of the wanted revision, run and are ready, and all others have stopped. */
    boolean isComplete() {
        List<Pod> pods = pods();
        return pods.size() == setup.replicas()
                && pods.stream()
                        .allMatch(pod -> isUpdated(pod) && pod.ready && pod.instance != null && pod.failedProbes == 0)
                && kubelet.pods.stream().noneMatch(pod -> pod.isTerminating() && pod.instance != null);
    }

    void reconcile() {
        if (setup.statefulSet()) {
            reconcileStatefulSet();
        } else {
            reconcileDeployment();
        }
    }

    private void reconcileStatefulSet() {
        List<String> wanted = IntStream.range(0, setup.replicas())
                .mapToObj(ordinal -> "app-" + ordinal)
                .toList();
        for (String name : wanted) {
            if (kubelet.pods.stream().noneMatch(pod -> pod.name.equals(name) && !pod.orphaned)) {
                kubelet.create(name, template);
            }
        }
        kubelet.pods.stream()
                .filter(pod -> !pod.orphaned && !(isUpdated(pod) && pod.isServing()))
                .max(Comparator.comparing(pod -> pod.name))
                .filter(pod -> !isUpdated(pod) && !pod.isTerminating())
                .ifPresent(kubelet::delete);
    }

    private void reconcileDeployment() {
        while (pods().size() < setup.replicas() + setup.maxSurge()
                && pods().stream().filter(this::isUpdated).count() < setup.replicas()) {
            kubelet.create("app-" + ++names, template);
        }
        List<Pod> pods = pods();
        long newUnready =
                pods.stream().filter(pod -> isUpdated(pod) && !pod.ready).count();
        long mayDelete = pods.size() - setup.replicas() - newUnready;
        if (mayDelete <= 0) {
            return;
        }
        List<Pod> old = pods.stream()
                .filter(pod -> !isUpdated(pod))
                .sorted(Comparator.comparingInt(pod -> pod.template.revision()))
                .toList();
        long surplus = pods.stream().filter(pod -> pod.ready).count() - setup.replicas();
        old.stream().filter(pod -> !pod.ready).limit(mayDelete).forEach(kubelet::delete);
        old.stream().filter(pod -> pod.ready).limit(Math.max(0, surplus)).forEach(kubelet::delete);
    }

    private boolean isUpdated(Pod pod) {
        return pod.template.equals(template);
    }
}

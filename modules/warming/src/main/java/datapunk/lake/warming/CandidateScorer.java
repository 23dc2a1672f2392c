package datapunk.lake.warming;

import datapunk.lake.warming.Decision.CandidateState;
import datapunk.lake.warming.FeatureExtractor.Candidate;
import datapunk.lake.warming.guard.UsefulnessGuard;
import datapunk.lake.warming.model.Example;
import datapunk.lake.warming.model.OnlineLearner;

/**
 * Predicts how likely a candidate is requested in time, keeps the prediction to learn from it, and decides whether to
 * prefetch.
 */
final class CandidateScorer {
    private static final int SPARED_ONE_IN = 20;

    private final FeatureExtractor extractor;
    private final Learners learners;
    private final UsefulnessGuard[] guards;
    private final Decisions decisions;
    private boolean movesOn;
    private boolean backgroundOn;
    private long scored;

    CandidateScorer(FeatureExtractor extractor, Learners learners, UsefulnessGuard[] guards, Decisions decisions) {
        this.extractor = extractor;
        this.learners = learners;
        this.guards = guards;
        this.decisions = decisions;
    }

    void enable(boolean moves, boolean background) {
        movesOn = moves;
        backgroundOn = background;
    }

    /** Whether the key belongs to the control group, which is never prefetched: one key in twenty, chosen by hash. */
    static boolean spared(QuestionKey key) {
        long h = (long) key.user() * 0x9E3779B97F4A7C15L + key.kind().ordinal() * 31L + key.z();
        h = (h ^ h >>> 32) * 0xBF58476D1CE4E5B9L + key.x() * 0x94D049BB133111EBL;
        h = (h ^ h >>> 29) * 0xBF58476D1CE4E5B9L + key.y() * 0xC2B2AE3D27D4EB4FL + key.day() * 0x165667B19E3779F9L;
        h = (h ^ h >>> 32) * 0x94D049BB133111EBL;
        return (h >>> 33) % SPARED_ONE_IN == 0;
    }

    /** Scores a candidate and queues it if its probability is high enough. @return the probability */
    double score(Candidate c, PrefetchScheduler scheduler, long now) {
        return score(c.source(), c.key(), extractor.extract(c, now), scheduler, now);
    }

    /** Scores a suggestion and queues it if its probability is high enough. */
    void score(Suggestion suggestion, PrefetchScheduler scheduler, long now) {
        score(CandidateSource.PAGES, suggestion.key(), extractor.extract(suggestion), scheduler, now);
    }

    private double score(
            CandidateSource source, QuestionKey key, Example example, PrefetchScheduler scheduler, long now) {
        OnlineLearner<QuestionKey> learner = learners.of(source);
        double p = learner.predict(example);
        learner.addPrediction(key, example, p, now);
        scored++;
        UsefulnessGuard guard = guards[source.ordinal()];
        CandidateState state;
        if (p < guard.threshold()) {
            state = CandidateState.BELOW_THRESHOLD;
        } else if (spared(key)) {
            state = CandidateState.SPARED;
        } else if (!(source.followsUser() ? movesOn : backgroundOn) || guard.isOff(now)) {
            state = CandidateState.SOURCE_OFF;
        } else {
            double worth = source == CandidateSource.PAGES ? p : p * extractor.cost(extractor.slot(key));
            state = scheduler.offer(key, source, worth, now);
        }
        decisions.put(key, new Decision(source, p, guard.threshold(), state));
        return p;
    }

    long scored() {
        return scored;
    }
}

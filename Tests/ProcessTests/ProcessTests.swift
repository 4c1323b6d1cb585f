import Testing

/// Whole clusters of real processes with real disks. They run one after the other, since they share
/// two cores. `tools/test` runs those without load in a second process beside the others.
@Suite(.serialized) struct ProcessTests {}

import Testing

/// Whole clusters of real processes with real disks. They run one after the other, since they share
/// two cores. The tags of a suite tell `tools/test` in which step, and so in which process, it runs.
@Suite(.serialized) struct ProcessTests {}

/// The machine version determines how commands are applied and how records are written. It is
/// replicated, so all nodes of a cluster use the same version at every log index.
///
/// A build follows the cluster's current version, not the newest version that it knows. While a
/// cluster has nodes of two releases, the newer nodes therefore behave like the older ones. Once
/// all members know a higher version, the leader proposes `RaiseVersionCommand`, and all nodes use
/// that version from that entry on. The version never decreases, and a build that does not know the
/// current version cannot take part in the cluster.
///
/// A build applies its own version and the previous one, whose behavior never changes. A `VersionRule`
/// guards each difference between the two. A new command kind, record or field is proposed only after the
/// cluster has reached its version. Older data passes through `Converter`.
public enum MachineVersion: UInt32, Sendable, CaseIterable {
  case v12 = 12
  case v13

  public static let newest = v13

  /// Maps the newest machine version of each release to that release.
  public static let releases: [UInt32: String] = [
    2: "0.1.0", 8: "0.2.0", 9: "0.3.0", 10: "0.4.0", 11: "0.5.0", 12: "0.6.0",
  ]

  /// The release that froze this version, or nil if it may still change.
  public var release: String? { MachineVersion.releases[rawValue] }

  // The cluster's version is a plain number, because a log may contain a version that this build
  // does not know.

  /// The features of the oldest version count as supported even while earlier data is converted.
  @inlinable
  public static func >= (version: UInt32, since: MachineVersion) -> Bool {
    version >= since.rawValue || since == .v12
  }
}

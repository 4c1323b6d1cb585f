import Definitions
package import Messages
import Units

/// The details with which the cluster ends a launched attempt after its worker is lost.
package struct LaunchRecord: Hashable, Sendable {
  /// The launch ID, which names the attempt's work outside the worker.
  package var id: String
  package var launcher: String
  package var options: [Label]
  /// The features with which the worker described the launcher, without the launcher's name.
  var traits: [String]
  /// Whether the worker has been silent for so long that its supervisor has killed `run`.
  package var isOrphan = false
  /// Whether `run` had ended before the attempt became an orphan.
  var hasEnded = false
  /// The recorded key of the added host when the attempt started.
  var hostKey = ""

  func has(_ trait: LauncherName.Trait) -> Bool { traits.contains(trait.rawValue) }

  /// Whether the attempt becomes an orphan if its worker stays silent.
  var canBecomeOrphan: Bool { !isOrphan && (has(.stopAnywhere) || has(.stopOnHost)) }

  /// How long the work can outlive `run`, or nil if there is no limit.
  var endsWithin: TimeSpan? {
    let prefix = LauncherName.endsPrefix.utf8
    return traits.first { $0.utf8.starts(with: prefix) }
      .flatMap { UInt32(Substring($0.utf8.dropFirst(prefix.count))) }.map { .seconds(Int64($0)) }
  }

  func write(to record: inout RecordWriter) {
    record.text(id)
    record.text(launcher)
    record.labels(options)
    record.texts(traits)
    record.byte((isOrphan ? 1 : 0) | (hasEnded ? 2 : 0) | (hostKey.isEmpty ? 0 : 4))
    if !hostKey.isEmpty { record.text(hostKey) }
  }

  static func read(from record: inout RecordReader) -> LaunchRecord {
    var launch = LaunchRecord(
      id: record.text(), launcher: record.text(), options: record.labels(),
      traits: record.texts())
    let marks = record.byte()
    (launch.isOrphan, launch.hasEnded) = (marks & 1 != 0, marks & 2 != 0)
    if marks & 4 != 0 { launch.hostKey = record.text() }
    return launch
  }
}

extension LauncherName {
  /// A capability of a launcher. A worker declares each trait as the feature `NAME/TRAIT`.
  enum Trait: String {
    case background
    case stopAnywhere = "stop-anywhere"
    case stopOnHost = "stop-on-host"
  }

  /// Begins the trait that gives the number of seconds for which work can outlive `run`.
  static let endsPrefix = "ends-"
  /// The reason with which a worker reports that it has stopped a lost worker's attempt.
  static let stopConfirmed = "STOP_CONFIRMED"
  /// The reason with which a worker reports that a launcher was interrupted from outside.
  static let interrupted = "INTERRUPTED"

  static func traitPrefix(of name: String) -> String { name + "/" }

  static func feature(of name: String, _ trait: Trait) -> String {
    traitPrefix(of: name) + trait.rawValue
  }
}

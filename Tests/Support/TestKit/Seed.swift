import Foundation

/// The seed that a run was asked for.
package enum Seed {
  /// The value of `CARILLON_SEED`, with which a run repeats another one.
  package static let chosen = ProcessInfo.processInfo.environment["CARILLON_SEED"].flatMap {
    UInt64($0)
  }
}

import Foundation
import Units

extension Instant {
  /// Not from `clock_gettime`: in a target that also uses Foundation, the module that owns `timespec`
  /// depends on which files are compiled together.
  static var wallClock: Instant { Instant(microseconds: Int64(Date().timeIntervalSince1970 * 1e6)) }
}

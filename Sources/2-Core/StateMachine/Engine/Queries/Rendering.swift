import Units

/// Converts resources and responses to `carillon.v1` messages. Each feature has its conversions in
/// its own folder, in a file such as `JobView.swift`.
public enum Rendering {
  /// Returns nil for the epoch, which represents an unset time.
  static func time(_ instant: Instant) -> Instant? { instant == .epoch ? nil : instant }

  static func text(_ id: RecordID) -> String { id == .none ? "" : id.text }
}

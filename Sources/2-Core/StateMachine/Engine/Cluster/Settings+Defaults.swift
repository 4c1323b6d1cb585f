public import Messages

extension Settings {
  /// The settings of a new cluster.
  public static var defaults: Settings {
    Rendering.settings(.defaults(at: StateMachine.newestVersion))
  }

  /// Returns the valid range of the setting at `path`. Durations are in milliseconds.
  public static func range(of path: String) -> (values: ClosedRange<UInt64>, isSpan: Bool)? {
    SettingsValidation.range(of: path)
  }
}

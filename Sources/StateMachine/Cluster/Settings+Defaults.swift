public import Messages

extension Settings {
  /// What a cluster has until somebody changes a setting.
  public static var defaults: Settings {
    Rendering.settings(MachineSettings(), at: StateMachine.newestVersion)
  }

  /// The values that the setting at `path` may have. Those of a span are milliseconds.
  public static func range(of path: String) -> (values: ClosedRange<UInt64>, isSpan: Bool)? {
    SettingsValidation.range(of: path)
  }
}

public import Messages

extension Settings {
  /// What a cluster has until somebody changes a setting.
  public static var defaults: Settings {
    Rendering.settings(MachineSettings(), at: StateMachine.newestVersion)
  }
}

import Definitions

/// Whether a job or a schedule is enabled, and whether a job file may enable it by omission.
enum EnabledState: UInt8, Hashable, Sendable {
  case disabled = 0
  case enabled = 1
  case disabledByFile = 2

  init(isEnabled: Bool, byFile: Bool) {
    self = isEnabled ? .enabled : byFile ? .disabledByFile : .disabled
  }

  /// Returns the state after a file with this value of `enabled` has been applied.
  func applying(_ stated: Bool?) -> EnabledState {
    if self == .disabled, stated != true { return self }
    return stated == false ? .disabledByFile : .enabled
  }

  /// Returns the state after a rollback, which neither undoes nor repeats an operator's decision.
  func restoring(_ old: EnabledState) -> EnabledState {
    old == .disabled ? self : applying(old == .enabled ? nil : false)
  }
}

extension ScheduleState {
  var enabledState: EnabledState {
    get { EnabledState(isEnabled: isEnabled, byFile: isDisabledByFile) }
    set { (isEnabled, isDisabledByFile) = (newValue == .enabled, newValue == .disabledByFile) }
  }
}

extension JobSnapshot {
  var enabledState: EnabledState {
    EnabledState(isEnabled: definition.isEnabled, byFile: isDisabledByFile)
  }
}

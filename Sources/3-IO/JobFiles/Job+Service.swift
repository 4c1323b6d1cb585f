package import Messages

/// Whether a job is in service, according to the codes of its warnings.
extension Job {
  package var isModuleDisabled: Bool {
    hasWarning(.moduleDisabled, formerly: "its module is disabled")
  }

  /// Whether the job has been deleted, and is listed only because it still has unfinished
  /// executions.
  package var isDeleted: Bool { hasWarning(.jobDeleted, formerly: "deleted;") }

  /// A job that is out of service shows no schedules, so it must not be exported or compared with a file.
  package var isInService: Bool { !isModuleDisabled && !isDeleted }

  /// - Parameter prefix: The start of the warning's text in releases up to 0.3.0, which send no
  ///   codes. Those releases cannot change, so never reword it.
  private func hasWarning(_ code: Warning.Code, formerly prefix: String) -> Bool {
    codedWarnings.contains {
      $0.code == code || $0.code == .unspecified && $0.message.hasPrefix(prefix)
    }
  }
}

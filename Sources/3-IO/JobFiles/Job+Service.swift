package import Messages

/// Whether a job is in service, according to the codes of its warnings.
extension Job {
  package var isModuleDisabled: Bool { hasWarning(.moduleDisabled) }

  /// Whether the job has been deleted, and is listed only because it still has unfinished
  /// executions.
  package var isDeleted: Bool { hasWarning(.jobDeleted) }

  /// A job that is out of service shows no schedules, so it must not be exported or compared with a file.
  package var isInService: Bool { !isModuleDisabled && !isDeleted }
}

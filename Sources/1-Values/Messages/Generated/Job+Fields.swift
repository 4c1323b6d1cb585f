// Made by tools/generate from proto/; do not edit.
// swift-format-ignore-file

extension Job {
  /// The maps in which a key can mark its value as a password.
  package static var passwordMaps: [(path: String, member: WritableKeyPath<Job, [Label]>)] {
    [("environment", \.environment), ("launcher_options", \.launcherOptions)]
  }
}

extension Launch {
  /// Copies the fields that have the same name in the job.
  init(copying job: Job) {
    self.init()
    command = job.command
    shell = job.shell
    input = job.input
    environment = job.environment
    directory = job.directory
    user = job.user
    waitForBackground = job.waitForBackground
    isolation = job.isolation
    writablePaths = job.writablePaths
    keepBackground = job.keepBackground
    successExitCodes = job.successExitCodes
    launcher = job.launcher
    launcherOptions = job.launcherOptions
    reuse = job.reuse
    workspace = job.workspace
  }
}

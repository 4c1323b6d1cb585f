/// The rule that one of a job's process settings violates.
public enum LaunchRule: UInt8, Hashable, Sendable, CaseIterable {
  case nul = 1
  case blank = 2
  case relativePath = 3
  /// A writable path contains a `.` or `..` component, or is the root directory.
  case indirectPath = 4
  case variableName = 5
  case reservedVariable = 6
  case userName = 7
  /// The file of one secret would also have to be the directory of another.
  case nestedSecret = 8
  case keepsAndWaitsForBackground = 9
  case keepsBackgroundInSandbox = 10
  case keepsBackgroundWithoutCommand = 11
  /// An exit code counts both as a success and as a final failure.
  case successCodeIsFinal = 12
  /// The job's environment or one of its secrets sets the variable of a parameter.
  case parameterIsVariable = 13
  /// A command step's payload is not an object, so it cannot hold the values of the parameters.
  case stepPayloadHidesParameters = 14
  case listenerSchemaWithoutParameters = 15
  case launcherName = 32
  case launcherWithoutCommand = 33
  /// The job has a launcher and a setting that applies only to a command on the worker's host.
  case launcherConflict = 34
  /// A launcher cannot pass on a variable of this name.
  case launcherVariable = 35
  case launcherOptionName = 36
  case optionsWithoutLauncher = 37
  case reuseWithoutFunction = 48
  case reuseWithSteps = 49
  /// A secret on a descriptor can be read only once in a process.
  case reuseWithDescriptor = 50
  case unknownEdition = 64
  /// Each cleanup step must say what it undoes.
  case cleanupWithoutUndoes = 65
  case rebootWithoutCommand = 66
  case rebootWithLauncher = 67
  case removedKey = 68
  /// The text is from `KeptKey.encoded`.
  case omitsKeptKeys = 69
}

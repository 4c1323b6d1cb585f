/// What is wrong with a field that says how a job's process starts.
public enum LaunchRule: UInt8, Hashable, Sendable, CaseIterable {
  case nul = 1
  case blank = 2
  case relativePath = 3
  /// A writable path has `.` or `..` as a part, or is the root.
  case indirectPath = 4
  case variableName = 5
  case reservedVariable = 6
  case userName = 7
  /// The file of one secret would be the folder of another.
  case nestedSecret = 8
  case keepsAndWaitsForBackground = 9
  case keepsBackgroundInSandbox = 10
  case keepsBackgroundWithoutCommand = 11
  /// An exit code counts both as a success and as a final failure.
  case successCodeIsFinal = 12
}

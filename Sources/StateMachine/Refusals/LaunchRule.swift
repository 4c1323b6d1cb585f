/// What is wrong with a text that says how a job's process starts.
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
}

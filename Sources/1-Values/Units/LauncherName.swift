/// The rules for the name of a launcher, which is both a file name and part of a worker's feature.
public enum LauncherName {
  public static let maxBytes = 48
  public static let featurePrefix = "launcher:"
  /// With the outcome `not_started`, this exit status means that the launcher could not log in.
  public static let unreachableStatus: Int32 = 255

  /// Dots are not allowed, so that libraries and the backup files of editors are not launchers.
  public static func isValid(_ name: String) -> Bool {
    (1...maxBytes).contains(name.utf8.count) && name.utf8.first != UInt8(ascii: "-")
      && name.utf8.allSatisfy("abcdefghijklmnopqrstuvwxyz0123456789-_".utf8.contains)
  }

  /// Returns the entry of `Capabilities.features` by which a worker offers the launcher.
  public static func feature(of name: String) -> String { featurePrefix + name }
}

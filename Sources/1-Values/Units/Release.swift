/// The version of this build, as `--version`, the status, backups and the log show it.
public enum Release {
  /// Between releases, this is the number of the next release with the suffix `-dev`.
  public static let version = "0.7.0-dev"

  /// A warning for people who might measure or deploy this build. It is nil if the build is optimized.
  ///
  /// Print it on standard error only, because programs read the output of `--version`.
  public static var unoptimizedWarning: String? {
    guard isUnoptimized() else { return nil }
    return "This build is unoptimized and several times slower than a release. "
      + "For production and benchmarks, use the package or 'tools/quickstart --release'."
  }

  /// This is a separate function because the compiler warns about a condition that it knows to be
  /// constant.
  private static func isUnoptimized() -> Bool { _isDebugAssertConfiguration() }
}

import Units

/// The version that `--version` and the status show.
enum Version {
  static let text = Release.version
}

internal import ArgumentParser
internal import Messages

/// The hidden flag `--edition`. Its only value selects what every job does anyway, except on a cluster
/// that is still being upgraded, so it is passed on.
struct EditionOption: ParsableArguments {
  @Option(help: .hidden) var edition: String?

  /// The value for a request, or nil if the flag is not given.
  var stated: UInt32? { edition == nil ? nil : Edition.only }

  func validate() throws {
    guard let edition, let advice = Edition.problem(with: edition) else { return }
    throw ValidationError("--edition: invalid value '\(Table.cut(edition, to: 40))': \(advice)")
  }
}

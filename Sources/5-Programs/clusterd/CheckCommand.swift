import ArgumentParser
import Certificates
import GRPC
import Gateway
import Node
import Sandbox
import Sealing

/// `clusterd check`: reports whether a node would start.
struct CheckCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "check", abstract: "Check whether a node can start.",
    discussion: """
      Checks a node's settings, certificates, data directory and ports, without starting or \
      changing anything. Pass the same flags as to the node, and run the command as the node's \
      user. It is safe to run while the node is running.

      Exits with status 0 if the node can start, and otherwise with the status with which the \
      node would exit.

      Examples:
        runuser -u carillon -- clusterd check --config /etc/carillon/clusterd.json
        clusterd check --config clusterd.json --settings-only
        clusterd check --keys
      """)

  @OptionGroup var flags: NodeFlags

  @Flag(help: "Check only the settings and certificates, not the data directory or the ports.")
  var settingsOnly = false

  @Flag(help: "Also fail if a port or the data directory is in use.")
  var beforeStart = false

  @Flag(
    help:
      "List the configuration keys and their environment variables instead of checking anything.")
  var keys = false

  func validate() throws {
    if settingsOnly && beforeStart {
      throw ValidationError(
        "--before-start and --settings-only cannot be used together")
    }
  }

  func run() async throws {
    if keys {
      for key in NodeSettings.keys.sorted() {
        print(
          key + String(repeating: " ", count: max(2, 26 - key.count)) + SettingReader.variable(key))
      }
      return
    }
    do {
      print(try check(try await NodeSettings.load(flags)))
    } catch { Daemon.fail(error) }
  }

  private func check(_ settings: NodeSettings) throws -> String {
    let (check, name) = (StartCheck(settings.options), settings.options.name)
    try check.checkCertificates()
    if let console = settings.console, let files = console.files {
      let certificate = try ServerCertificate(
        .files(certificate: files.certificate, key: files.key), minimum: console.minimum)
      for one in certificate.path {
        if let warning = one.warning(of: name, at: HostFiles.wallClock()) { Daemon.warn(warning) }
      }
    }
    // A start makes or receives the file in the machine's own directory.
    if let path = settings.options.keyFile, !settings.options.ownsKeyFile,
      let problem = KeyRing(reading: path).problem
    {
      Daemon.warn("\(name) cannot decrypt secrets: \(problem)")
    }
    if settingsOnly { return "the settings of \(name) are valid" }
    if let warning = try check.checkOwner() { Daemon.warn(warning) }
    try check.checkData()
    if let move = check.move { Daemon.warn("\(move.problem): \(move.remedy)") }
    if settings.options.workerSlots > 0 { try settings.worker.checkHost() }
    let holder = check.holder
    if let holder, beforeStart { throw holder }
    var isFree = true
    var taken: [Address: String] = [:]
    for (address, flag) in try settings.listeners() {
      if address.port != 0, let other = taken.updateValue(flag, forKey: address) {
        throw NodeEnd(
          .unavailable, "\(other) and \(flag) both use \(address): give each its own port")
      }
      guard let (why, isCertain) = StartCheck.obstacle(at: address) else { continue }
      let sentence =
        "cannot listen on \(address): \(why); "
        + (isCertain ? "" : "free the address, or ")
        + "choose another one with \(flag)"
      // If stopping the node cannot free the address, fail: a restart would only take a working
      // node down.
      if beforeStart || isCertain { throw NodeEnd(.unavailable, sentence) }
      if holder == nil { Daemon.warn(sentence) }
      isFree = false
    }
    if holder != nil {
      return "\(name) can start once the process that uses its data directory has stopped"
    }
    return "\(name) can start" + (isFree ? "" : " once its addresses are free")
  }
}

extension NodeSettings {
  /// Returns the addresses on which the node will listen, if they are known before it starts.
  fileprivate func listeners() throws(UsageFailure) -> [(Address, flag: String)] {
    var all = [(options.listen, flag: "--listen")]
    if let address = console?.address {
      all.append((address, "--console"))
    } else if console != nil, options.listen.port != 0 {
      all.append((try ConsoleSettings.defaultAddress(beside: options.listen), "--console"))
    }
    if let metrics, options.listen.port != 0 {
      all.append((try metrics.address(beside: options.listen), "--metrics"))
    }
    return all
  }
}

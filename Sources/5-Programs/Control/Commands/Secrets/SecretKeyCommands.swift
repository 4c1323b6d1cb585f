internal import ArgumentParser
internal import Messages
internal import Sealing
internal import Units

struct SecretKeyCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "key", abstract: "Manage the keys that encrypt secrets.",
    subcommands: [SecretKeyList.self, SecretKeyNew.self, SecretKeyShow.self, SecretKeyRotate.self],
    defaultSubcommand: SecretKeyList.self, aliases: ["keys"])
}

struct SecretKeyList: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List the keys in use and the keys that each node has.",
    discussion: """
      Examples:
        clusterctl secret key list
        clusterctl secret key list -o json
      """, aliases: ["ls"])

  @OptionGroup var global: GlobalOptions

  func run(on cluster: Cluster) async throws {
    let all: SecretKeys = try await cluster.read(
      Methods.SecretService.getSecretKeys, GetSecretKeysRequest())
    var table = Table([.init("NODE"), .init("KEYS")])
    for node in all.nodes {
      table.add([node.node, node.keys.isEmpty ? node.problem : node.keys.joined(separator: " ")])
    }
    let needed = all.keys.map {
      "key \($0.id) encrypts \(NumberText.count(UInt64($0.secrets), "secret"))"
        + ($0.active ? " and is used for new values" : "")
    }
    Printer(format: cluster.output).object(all, name: all.keys.map(\.id).joined(separator: "\n")) {
      (needed.isEmpty ? ["there are no secrets, so no key is needed"] : needed) + table.lines
    }
    Terminal.warn(all.warnings)
  }
}

struct SecretKeyNew: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "new", abstract: "Generate a key and add it to a key file.",
    discussion: """
      Creates the file if necessary, and never removes a key from it. The nodes share a key that you \
      add to pki/secret.key in one data directory. Copy any other file to every node yourself.

      Examples:
        clusterctl secret key new /var/lib/carillon/pki/secret.key
        clusterctl secret key new keys/secret.key -o name
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The key file.", completion: .file()) var file: String

  func run() async throws {
    let (id, count): (String, Int)
    do throws(KeyProblem) {
      id = try KeyFile(file).addKey().description
      count = try KeyFile(file).read().count
    } catch { throw Problem(error.description, status: .data) }
    Printer(format: global.outputFormat).tree(.object([.init("id", .string(id))]), name: id) {
      [
        "key \(id) added to \(file)",
        "check with 'clusterctl secret key list' that every node has it"
          + (count > 1 ? "; then run: clusterctl secret key rotate \(id)" : ""),
      ]
    }
  }
}

struct SecretKeyShow: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "show", abstract: "Print the IDs of the keys in a key file.",
    discussion: """
      Prints the IDs in the order of the file. 'clusterctl backup inspect' uses the same IDs \
      for the keys that a backup needs. The command does not need a running cluster.

      Examples:
        clusterctl secret key show /etc/carillon/keys/secret.key
        clusterctl secret key show keys/secret.key -o json
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The key file.", completion: .file()) var file: String

  func run() async throws {
    let ring = KeyRing(reading: file)
    if let problem = ring.problem { throw Problem(problem.description, status: .data) }
    let ids = ring.ids.map(\.description)
    Printer(format: global.outputFormat).trees(
      ids.map { (.object([.init("id", .string($0))]), $0) }
    ) { _ in ids }
  }
}

struct SecretKeyRotate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "rotate", abstract: "Re-encrypt all secrets with another key.",
    discussion: """
      First add the key with 'clusterctl secret key new', and wait until every node has it. \
      Jobs keep running during the rotation. If it is interrupted, run the command again.

      Examples:
        clusterctl secret key rotate
        clusterctl secret key rotate 5d1f0c9a7be24410 --force
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The ID of the new key (default: the last key in the leader's key file).")
  var id: String?
  @Flag(help: "Continue even if a node is down or lacks the key, or a value cannot be decrypted.")
  var force = false

  func run(on cluster: Cluster) async throws {
    let answer: RotateSecretKeyResponse = try await cluster.change(
      Methods.SecretService.rotateSecretKey, RotateSecretKeyRequest(key: id ?? "", force: force))
    Printer(format: cluster.output).object(answer, name: answer.key) {
      [
        """
        \(NumberText.count(UInt64(answer.resealed), "secret")) re-encrypted with key \
        \(answer.key)
        """
      ]
        + (answer.warnings.isEmpty
          ? ["the nodes no longer need the other keys, but earlier backups still do"] : [])
    }
  }
}

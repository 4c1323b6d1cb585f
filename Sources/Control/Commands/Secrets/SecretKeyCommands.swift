internal import ArgumentParser
internal import Messages
internal import Sealing
internal import Units

struct SecretKeyCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "key", abstract: "Make, compare and rotate the keys that seal secrets.",
    subcommands: [SecretKeyList.self, SecretKeyNew.self, SecretKeyShow.self, SecretKeyRotate.self],
    defaultSubcommand: SecretKeyList.self, aliases: ["keys"])
}

struct SecretKeyList: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "Show which keys the secrets need, and which each node has.",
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
      "key \($0.id) seals \(NumberText.count(UInt64($0.secrets), "secret"))"
        + ($0.active ? ", and new values" : "")
    }
    Printer(format: cluster.output).object(all, name: all.keys.map(\.id).joined(separator: "\n")) {
      (needed.isEmpty ? ["there are no secrets, so no key is needed"] : needed) + table.lines
    }
    Terminal.warn(all.warnings)
  }
}

struct SecretKeyNew: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "new", abstract: "Create a key file, or add a key to one.",
    discussion: """
      Needs no cluster, and never removes a key. Every node needs the same file.

      Examples:
        clusterctl secret key new /etc/carillon/keys/secret.key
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
        "copy the file to every node, and keep a copy apart from the backups"
          + (count > 1 ? "; then: clusterctl secret key rotate \(id)" : ""),
      ]
    }
  }
}

struct SecretKeyShow: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "show", abstract: "Print the ids of the keys in a file, in its order.",
    discussion: """
      Needs no cluster. 'snapshot inspect' names the keys that a backup needs by these ids.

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
    commandName: "rotate", abstract: "Seal all secrets with another key of the key file.",
    discussion: """
      First add the key with 'secret key new', and copy the file to every node. Jobs go on meanwhile.
      If it is interrupted, run it again.

      Examples:
        clusterctl secret key rotate
        clusterctl secret key rotate 5d1f0c9a7be24410 --force
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The key's id (default: the last key in the leader's file).") var id: String?
  @Flag(help: "Go on although a node lacks the key or is down, or a value cannot be opened.")
  var force = false

  func run(on cluster: Cluster) async throws {
    let answer: RotateSecretKeyResponse = try await cluster.change(
      Methods.SecretService.rotateSecretKey, RotateSecretKeyRequest(key: id ?? "", force: force))
    Printer(format: cluster.output).object(answer, name: answer.key) {
      [
        "\(NumberText.count(UInt64(answer.resealed), "secret")) sealed again with the key \(answer.key)"
      ]
        + (answer.warnings.isEmpty
          ? ["the nodes need no other key; earlier backups still need theirs"] : [])
    }
  }
}

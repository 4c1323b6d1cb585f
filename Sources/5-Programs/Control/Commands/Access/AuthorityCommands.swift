internal import ArgumentParser
internal import Certificates
internal import Client
internal import Files
internal import GRPC
package import Messages
internal import Units

struct CertImport: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "import", abstract: "Give the cluster the key of its outside CA.",
    discussion: """
      The nodes then renew their certificates by themselves, and machines join with tickets. Existing \
      certificates remain valid, and no node has to restart.

      Examples:
        clusterctl cert import pki
        clusterctl cert import /mnt/vault/ca-key.pem
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(
    help: "The directory that 'clusterctl cert init' created, or the file with the CA's key.",
    completion: .file())
  var path: String

  func run(on cluster: Cluster) async throws {
    let file = Files.exists(path + "/ca/key.pem") ? path + "/ca/key.pem" : path
    let key: Bytes
    do { key = try SmallFile.read(file, limit: 16 << 10) } catch {
      throw Problem("cannot read \(file): \(error)", status: .usage)
    }
    guard !key.isEmpty else { throw Problem("\(file) is empty", status: .usage) }
    guard cluster.options.certificates != nil else {
      throw Problem(
        "the key is sent only over TLS", hint: "specify the cluster's CA with --tls-authority FILE",
        status: .usage)
    }
    let text = String(decoding: (try? TextFileDecoder.utf8(key)) ?? key, as: UTF8.self)
    let answer = try await cluster.replaceAuthority(ReplaceAuthorityRequest(privateKey: text))
    Printer(format: cluster.output).object(answer, name: file) {
      ["the nodes have the CA's key, and renew their certificates by themselves"]
    }
  }
}

struct CertReplace: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "replace", abstract: "Replace the cluster's CA with a new one.",
    discussion: """
      Do this after you have removed a node that you no longer trust, because it has seen the CA's key. The \
      nodes and your login change at once, and enrolled workers within ten minutes. Other clients keep \
      working, but trust the old CA until they log in again or get the new authority.pem. Client certificates \
      stop working.

      Examples:
        clusterctl cert replace
        clusterctl cert replace --yes -o json
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var confirmation: Confirmation

  func run(on cluster: Cluster) async throws {
    try confirmation.ask("replace the cluster's CA, and end all client certificates")
    let answer = try await cluster.replaceAuthority(ReplaceAuthorityRequest())
    let new = try withCertificates { () throws(CertificateProblem) in
      let new = try ParsedCertificate.all(inPEM: Bytes(answer.authority.utf8), of: "the response")
      try Logins.ofUser?.replace(cluster.options.certificates?.authorities ?? [], with: new)
      return new[0]
    }
    if global.tlsAuthority ?? Terminal.variable("CARILLON_TLS_AUTHORITY") != nil {
      Terminal.warn([
        "your login now needs the new CA: remove --tls-authority and CARILLON_TLS_AUTHORITY"
      ])
    }
    Printer(format: cluster.output).object(answer, name: new.fingerprint.description) {
      [
        "the new CA has the fingerprint \(new.fingerprint)",
        "other people should log in again, and programs should get pki/authority.pem from a node",
      ]
    }
  }
}

extension Cluster {
  package func createBackup(_ request: CreateBackupRequest) async throws -> CreateBackupResponse {
    var patient = self
    patient.timeout = limit ?? .hours(12)
    return try await patient.change(Methods.MaintenanceService.createBackup, request)
  }

  fileprivate func replaceAuthority(_ request: ReplaceAuthorityRequest) async throws
    -> ReplaceAuthorityResponse
  {
    var patient = self
    patient.timeout = limit ?? .seconds(30)
    let answer: ReplaceAuthorityResponse = try await patient.change(
      Methods.AccessService.replaceAuthority, request)
    Terminal.warn(
      answer.pendingNodes.map { "\($0) is not responding, and receives the CA when it returns" })
    // Machines would not trust a cluster that is restored with the earlier CA.
    do { _ = try await createBackup(CreateBackupRequest()) } catch {
      Terminal.warn(["no backup has this CA yet: run 'clusterctl backup create'"])
    }
    return answer
  }
}

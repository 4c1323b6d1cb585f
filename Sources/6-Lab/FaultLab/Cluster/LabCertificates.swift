internal import Certificates
internal import Client
internal import GRPC
internal import Units

/// The certificates of a cluster under test, and the options with which clients connect to it.
struct LabCertificates {
  private let folder: String

  /// Creates a certificate authority (CA) and a certificate for each node.
  init(of nodes: [LabNode], in folder: String) throws(LabError) {
    self.folder = folder
    let requests = nodes.map {
      CertificateDirectory.NodeRequest(name: $0.name, hosts: [$0.advertised.host])
    }
    do throws(CertificateProblem) {
      // Backdate the certificates, so that they are valid on a node whose clock is set back.
      _ = try CertificateDirectory(path: folder).create(
        nodes: requests, clients: [], days: nil, at: System.wallClock - .hours(24))
    } catch {
      throw LabError(.cannotCreate, error.description)
    }
  }

  func directory(of node: LabNode) -> String { "\(folder)/\(node.name)" }

  /// Returns the connection options for clients, which have no certificate of their own.
  func clientOptions() throws(LabError) -> ClientOptions {
    do throws(CertificateProblem) {
      let set = try CertificateSet(
        reading: CertificateFiles(authority: folder + "/authority.pem"), at: System.wallClock,
        node: nil)
      var options = ClientOptions()
      options.security = .tls(try TLSCredentials(set), expects: .host, orPlaintext: false)
      return options
    } catch {
      throw LabError(.software, error.description)
    }
  }

  /// Returns the connection options for an existing cluster, from the environment variables that
  /// `clusterctl` reads.
  static func optionsFromEnvironment(_ scenario: Scenario) throws(LabError) -> ClientOptions {
    let options: ClientOptions
    do throws(CertificateProblem) { options = try ClientOptions.reading() } catch {
      throw LabError(.usage, error.description)
    }
    if case .tls = options.security, scenario.loads.contains(where: \.isStock) {
      throw LabError(
        .usage,
        """
        \(scenario.path), line \(scenario.stockLine): 'load stock' does not support TLS: unset \
        CARILLON_TLS_AUTHORITY if the cluster accepts unencrypted connections
        """)
    }
    return options
  }
}

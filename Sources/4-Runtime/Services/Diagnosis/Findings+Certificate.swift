internal import Certificates
internal import Messages
internal import Units

extension Findings {
  /// Reports the certificate that expires first, and any others that need attention.
  var certificate: Finding {
    let (own, now) = (facts.certificate, facts.now)
    var texts: [String] = []
    var remedies: [String] = []
    for (index, one) in own.inUse.enumerated() {
      let isDue = one.urgency(at: now) > .fine
      guard isDue || index == 0 else { continue }
      if own.isOwn, one.use == .node, !isDue {
        texts.append("renews itself")
        continue
      }
      texts.append(one.use == .node ? one.when(at: now) : "\(one.title) \(one.when(at: now))")
      let remedy = one.remedy(at: now)
      if isDue, !remedies.contains(remedy) { remedies.append(remedy) }
    }
    let hasProblem = !remedies.isEmpty || own.problem != nil
    if !own.inUse.contains(where: { $0.use == .node }) {
      let index =
        own.isLoopback
        ? "connections are unencrypted, but on loopback only"
        : "connections over the network are unencrypted"
      texts.append("\(texts.isEmpty ? "no certificate" : "no node certificate"): \(index)")
      if !own.isLoopback {
        remedies.append("move the cluster to TLS, as the manual's page on certificates describes")
      }
    } else if own.acceptsPlaintext {
      texts.append("unencrypted connections are still accepted")
      remedies.append("restart the node without allowPlaintext once all nodes and clients use TLS")
    } else if !own.isOwn, own.canImport, remedies.isEmpty,
      own.inUse.contains(where: { $0.use == .authority && $0.subject.hasSuffix("O=Carillon") })
    {
      // The name shows that `cert init` has made this CA, which no other tool renews.
      texts.append("the cluster cannot renew it")
      remedies.append("import the CA's key with 'clusterctl cert import DIRECTORY'")
    }
    if let problem = own.problem {
      texts.append("the changed certificate files cannot be loaded: \(problem)")
      remedies.append("fix the files before the node next starts")
    }
    // Each of these warnings includes its own remedy.
    if !own.warnings.isEmpty { texts.append("the certificate files need attention") }
    remedies += own.warnings
    let isBad = own.inUse.contains { $0.urgency(at: now) >= .urgent }
    return Finding(
      verdict: isBad ? .bad : remedies.isEmpty ? .good : .warning,
      text: texts.joined(separator: "; "), remedy: remedies.joined(separator: "; "),
      measured: own.inUse.first.map { $0.end - now }, isAdvisory: !hasProblem && !remedies.isEmpty)
  }
}

internal import Certificates
internal import Messages
internal import Units

extension Findings {
  /// Names the certificate that ends first, and every other one that needs attention.
  var certificate: Finding {
    let (own, now) = (facts.certificate, facts.now)
    var texts: [String] = []
    var remedies: [String] = []
    for (index, one) in own.inUse.enumerated() {
      let isDue = one.urgency(at: now) > .fine
      guard isDue || index == 0 else { continue }
      texts.append(one.use == .node ? one.when(at: now) : "\(one.title) \(one.when(at: now))")
      let remedy = one.remedy(for: facts.name, at: now)
      if isDue, !remedies.contains(remedy) { remedies.append(remedy) }
    }
    if !own.inUse.contains(where: { $0.use == .node }) {
      let index = own.isLoopback ? "plain text on loopback" : "it speaks plain text beyond loopback"
      texts.append("\(texts.isEmpty ? "none" : "the node has none"): \(index)")
      if !own.isLoopback {
        remedies.append(
          "make certificates with 'clusterctl cert init', and name them with tls.directory")
      }
    } else if own.acceptsPlaintext {
      texts.append("plain text is accepted too")
      remedies.append("restart it without allowPlaintext once all nodes and clients use TLS")
    }
    if let problem = own.problem {
      texts.append("the changed files are not used: \(problem)")
      remedies.append("correct the files before the next start")
    }
    // Each of them says what to do.
    if !own.warnings.isEmpty { texts.append("its files need attention") }
    remedies += own.warnings
    let isBad = own.inUse.contains { $0.urgency(at: now) >= .urgent }
    return Finding(
      verdict: isBad ? .bad : remedies.isEmpty ? .good : .warning,
      text: texts.joined(separator: "; "), remedy: remedies.joined(separator: "; "),
      measured: own.inUse.first.map { $0.end - now })
  }
}

import ArgumentParser
import Masking
import Units

struct MaskingCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "masking",
    abstract: "Measure the CPU cost of masking secrets in logs. Needs no cluster.")

  func run() {
    var random = SeededGenerator(seed: 1)
    func secret(_ size: Int) -> Bytes { (0..<size).map { _ in 33 + UInt8(random.below(94)) } }
    let (small, large) = ((0..<8).map { _ in secret(32) }, [secret(64 << 10)])
    let cases: KeyValuePairs<String, () -> Masker> = [
      "nothing": { Masker(usesDefaults: false) },
      "defaults": { Masker() },
      "+ 8 secrets": { Masker(secrets: small) },
      "+ a secret of 64 KiB": { Masker(secrets: large) },
      "+ a rule with fixed text": { Masker(rules: [#"ghp_\w+"#]) },
      "+ a rule, no fixed text": { Masker(rules: [#"\b\d{16}\b"#]) },
    ]
    let chunk = (0..<600).flatMap {
      ("2027-03-01T08:00:00Z INFO copied the record id=\(random.below(1 << 30)) from "
        + "https://store.example/items \($0 % 100 == 0 ? "password" : "status")=accepted\n").utf8
    }
    print(column("", 26), column("start, ms", 10), column("MB/s", 8))
    for (name, make) in cases {
      let before = threadCPU()
      var stream = MaskedStream(make())
      let start = threadCPU()
      var bytes = 0
      while threadCPU() - start < 0.5 { bytes += stream.append(chunk[...]).count }
      let rate = Int(Double(bytes) / (threadCPU() - start) / 1e6)
      print(column(name, 26), column(((start - before) * 1e4).rounded() / 10, 10), column(rate, 8))
    }
  }
}

import Masking
import Messages
import Units

extension WorkerState.Attempt {
  /// Sets the masker for all output that the handler will write.
  mutating func mask(with masker: Masker) {
    log.masker = masker
    handlerReport.masker = masker
  }

  func hidingSecrets(in text: String) -> String { log.masker.secrets.mask(text) }
}

extension Masker {
  init(_ secrets: some Sequence<Bytes>, _ policy: MaskingPolicy?) {
    self.init(
      secrets: Array(secrets), usesDefaults: policy?.defaults ?? true, rules: policy?.rules ?? [])
  }
}

import Masking
import Messages
import Units

extension WorkerState.Attempt {
  /// Sets what is hidden in all that the handler will write.
  mutating func mask(secrets: [Bytes], policy: MaskingPolicy?) {
    let masker = Masker(
      secrets: secrets, usesDefaults: policy?.defaults ?? true, rules: policy?.rules ?? [])
    log.masker = masker
    handlerReport.masker = masker
  }

  func hidingSecrets(in text: String) -> String { log.masker.secrets.mask(text) }
}

internal import CCurl
internal import Curl
internal import Units

/// Interprets the result of a transfer as the outcome of a notification.
struct TransferResult {
  let response: CurlResponse
  /// The SMTP session, or nil for a webhook.
  let dialogue: MailDialogue?

  private var status: Int { response.status }

  func outcome(of request: TransferRequest) -> SendOutcome {
    if let dialogue {
      if response.code == CURLE_OK { return .sent(refused: dialogue.refused) }
      if var refusal = dialogue.refusal {
        refusal.message = "\(request.receiver) \(refusal.message)"
        return .failed(refusal)
      }
    } else if status >= 200 {
      return status < 300 ? .sent(refused: []) : .failed(statusFailure(of: request))
    }
    return .failed(connectionFailure(of: request))
  }

  private func statusFailure(of request: TransferRequest) -> SendFailure {
    var message = "\(request.receiver) responded with status \(status)"
    if status < 400 {
      return SendFailure(message: message + "; redirects are not followed: use the final URL")
    }
    // Slack gives its reason as one word, such as `channel_is_archived`. Other bodies are not
    // quoted, because they may echo the URL.
    let bodyStart = String(decoding: response.body, as: UTF8.self)
    let isWord = bodyStart.utf8.allSatisfy { (0x61...0x7A).contains($0) || $0 == UInt8(ascii: "_") }
    if isWord, (1...48).contains(bodyStart.utf8.count), !request.contains(bodyStart) {
      message += " (\(bodyStart))"
    }
    let seconds = response.retryAfterSeconds
    return SendFailure(
      message: message, scope: TransferResult.scope(ofStatus: status),
      retryAfter: seconds > 0 ? .seconds(Int64(min(seconds, 3_600))) : nil)
  }

  /// Classifies an HTTP status (RFC 9110, section 15.5). A firewall that blocks the content often
  /// responds with 403.
  static func scope(ofStatus status: Int) -> SendFailure.Scope {
    switch status {
    case 400, 413, 422: .message
    case 403, 406, 409, 451, 500: .unclear
    default: .receiver
    }
  }

  private func connectionFailure(of request: TransferRequest) -> SendFailure {
    let receiver = request.receiver
    if response.proxyStatus >= 300 {
      return SendFailure(
        message: """
          the proxy rejected the connection to \(request.url.hostAndPort) with status \
          \(response.proxyStatus)
          """)
    }
    if response.isTooLarge {
      let limit = ByteCount(CurlResponse.maxBytes)
      return SendFailure(message: "the response from \(receiver) is larger than \(limit)")
    }
    switch response.code {
    case CURLE_OPERATION_TIMEDOUT: return request.timedOut
    case CURLE_COULDNT_CONNECT where response.systemError != 0:
      return SendFailure(message: "cannot connect to \(receiver): \(response.reason)")
    case CURLE_PEER_FAILED_VERIFICATION, CURLE_SSL_CACERT_BADFILE:
      return SendFailure(
        message:
          """
          cannot verify the certificate of \(receiver): it has expired, is for another name, or \
          was issued by an unknown CA; to trust a CA, run: clusterctl notification setup --trust FILE
          """)
    case CURLE_USE_SSL_FAILED:
      return SendFailure(
        message: """
          \(receiver) does not offer STARTTLS; to send unencrypted and without logging in, run: \
          clusterctl notification setup --smtp-plaintext
          """)
    case CURLE_SSL_CONNECT_ERROR:
      let hint = request.url.scheme == "smtps" ? "; use smtp:// for ports 25 and 587" : ""
      return SendFailure(message: "the TLS handshake with \(receiver) failed\(hint)")
    case CURLE_LOGIN_DENIED:
      return SendFailure(
        message:
          "\(receiver) offers none of the supported login methods (PLAIN, LOGIN and CRAM-MD5)")
    default:
      return SendFailure(message: "sending to \(receiver) failed: \(response.reason)")
    }
  }
}

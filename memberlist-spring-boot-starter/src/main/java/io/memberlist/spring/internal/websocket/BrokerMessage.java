package io.memberlist.spring.internal.websocket;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.msgpack.core.MessagePack;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.util.InvalidMimeTypeException;
import org.springframework.util.MimeType;

/**
 * The form in which a message travels: MessagePack values for the application, the destination, the
 * content type and the native headers, and then the payload. The session does not travel, because
 * its id may belong to somebody else on another instance.
 */
final class BrokerMessage {

  private BrokerMessage() {}

  static byte[] encode(String application, Message<?> message, byte[] payload) {
    var headers = SimpMessageHeaderAccessor.wrap(message);
    var nativeHeaders = headers.toNativeHeaderMap();
    try (var out = MessagePack.newDefaultBufferPacker()) {
      out.packString(application).packString(Objects.toString(headers.getDestination()));
      out.packString(Objects.toString(headers.getHeader(MessageHeaders.CONTENT_TYPE), ""));
      out.packMapHeader(nativeHeaders.size());
      for (var header : nativeHeaders.entrySet()) {
        List<String> values = header.getValue().stream().filter(Objects::nonNull).toList();
        out.packString(header.getKey()).packArrayHeader(values.size());
        for (var value : values) {
          out.packString(value);
        }
      }
      out.addPayload(payload);
      return out.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the message, or null if it is for another application. */
  static @Nullable Message<byte[]> decode(String application, byte[] bytes) throws IOException {
    try (var in = MessagePack.newDefaultUnpacker(bytes)) {
      if (!application.equalsIgnoreCase(in.unpackString())) {
        return null;
      }
      var headers = SimpMessageHeaderAccessor.create(SimpMessageType.MESSAGE);
      headers.setDestination(in.unpackString());
      var contentType = in.unpackString();
      if (!contentType.isEmpty()) {
        headers.setContentType(MimeType.valueOf(contentType));
      }
      for (int names = in.unpackMapHeader(); names > 0; names--) {
        var name = in.unpackString();
        for (int values = in.unpackArrayHeader(); values > 0; values--) {
          headers.addNativeHeader(name, in.unpackString());
        }
      }
      var payload = in.readPayload(bytes.length - (int) in.getTotalReadBytes());
      return MessageBuilder.createMessage(payload, headers.getMessageHeaders());
    } catch (InvalidMimeTypeException e) {
      throw new IOException(e);
    }
  }
}

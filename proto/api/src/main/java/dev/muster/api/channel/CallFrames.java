package dev.muster.api.channel;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.muster.api.CallEnd;
import dev.muster.api.CallFrame;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcCode;
import java.io.IOException;
import java.util.Optional;

/** Puts the messages of a call into frames, and takes them out. */
public final class CallFrames {
    /** The last frame of a call that has succeeded. */
    public static final CallFrame SUCCESS =
            CallFrame.newBuilder().setEnd(CallEnd.getDefaultInstance()).build();

    private CallFrames() {}

    public static CallFrame message(MessageLite message) {
        return CallFrame.newBuilder().setMessage(message.toByteString()).build();
    }

    /** The last frame of a call that has failed. */
    public static CallFrame failure(RpcCode code, String error) {
        return CallFrame.newBuilder()
                .setEnd(CallEnd.newBuilder().setCode(code.name()).setError(error))
                .build();
    }

    /** Either side of a call. Frames that stop without an end count as a failure. */
    public static <S extends MessageLite, H> Conversation<S, H> typed(
            Conversation<CallFrame, CallFrame> frames, Parser<H> received) {
        return new Conversation<>() {
            private boolean succeeded;

            @Override
            public void send(S message) throws IOException {
                frames.send(message(message));
            }

            @Override
            public Optional<H> next() throws IOException {
                while (!succeeded) {
                    var frame = frames.next()
                            .orElseThrow(() -> new CallFailure(RpcCode.UNAVAILABLE, "the connection was closed"));
                    if (frame.hasMessage()) {
                        return Optional.of(received.parseFrom(frame.getMessage()));
                    }
                    if (!frame.getEnd().getCode().isEmpty()) {
                        throw CallFailure.of(frame.getEnd());
                    }
                    succeeded = frame.hasEnd();
                }
                return Optional.empty();
            }

            @Override
            public void end() {
                frames.end();
            }

            @Override
            public void close() {
                frames.close();
            }
        };
    }
}

package dev.muster.bench.fleet;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import dev.muster.api.AssignmentChange;
import dev.muster.api.AssignmentsMessage;
import dev.muster.api.Generation;
import dev.muster.api.KeptTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The messages of one set of assignments. Decodes only what no other simulated node has received. */
final class ReceivedSet {
    private final SharedRows shared;
    final List<SharedRows.Change> rows = new ArrayList<>();
    final List<AssignmentChange> own = new ArrayList<>();
    final List<KeptTable> kept = new ArrayList<>();
    Generation generation = Generation.getDefaultInstance();

    ReceivedSet(SharedRows shared) {
        this.shared = shared;
    }

    /** Adds an encoded {@code AssignmentsMessage}; true if it is the set's last one. */
    boolean add(byte[] message) throws IOException {
        var input = UnsafeByteOperations.unsafeWrap(message).newCodedInput();
        input.enableAliasing(true);
        boolean more = false;
        for (int tag = input.readTag(); tag != 0; tag = input.readTag()) {
            switch (WireFormat.getTagFieldNumber(tag)) {
                case AssignmentsMessage.CHANGES_FIELD_NUMBER -> change(input.readBytes());
                case AssignmentsMessage.GENERATION_FIELD_NUMBER -> generation = Generation.parseFrom(input.readBytes());
                case AssignmentsMessage.KEPT_FIELD_NUMBER -> kept.add(KeptTable.parseFrom(input.readBytes()));
                case AssignmentsMessage.MORE_FIELD_NUMBER -> more = input.readBool();
                default -> input.skipField(tag);
            }
        }
        return !more;
    }

    private void change(ByteString encoded) throws IOException {
        var known = shared.known(encoded);
        if (known.isPresent()) {
            rows.add(known.get());
            return;
        }
        var change = AssignmentChange.parseFrom(encoded);
        shared.add(encoded, change).ifPresentOrElse(rows::add, () -> own.add(change));
    }
}

package dev.muster.manager.dashboard.view.user;

import com.google.zxing.WriterException;
import com.google.zxing.qrcode.decoder.ErrorCorrectionLevel;
import com.google.zxing.qrcode.encoder.ByteMatrix;
import com.google.zxing.qrcode.encoder.Encoder;
import dev.muster.manager.control.user.SecondFactors;
import dev.muster.manager.security.login.FactorCodes;

/**
 * The new key of a second factor, as text and as a QR code. Pure.
 *
 * @param size the width of the QR code in squares, with its margin
 * @param path its dark squares, in SVG
 */
public record FactorKey(String key, int size, String path) {
    /** Scanners need this many light squares around the code. */
    private static final int MARGIN = 4;

    public static FactorKey of(SecondFactors.Offer offer) {
        ByteMatrix squares;
        try {
            squares = Encoder.encode(offer.address(), ErrorCorrectionLevel.M).getMatrix();
        } catch (WriterException e) {
            throw new IllegalStateException("a user's name and a key always fit into a QR code", e);
        }
        var path = new StringBuilder();
        for (int y = 0; y < squares.getHeight(); y++) {
            for (int x = 0; x < squares.getWidth(); x++) {
                if (squares.get(x, y) == 1) {
                    path.append('M')
                            .append(x + MARGIN)
                            .append(' ')
                            .append(y + MARGIN)
                            .append("h1v1h-1z");
                }
            }
        }
        return new FactorKey(offer.key(), squares.getWidth() + 2 * MARGIN, path.toString());
    }

    public String text() {
        return FactorCodes.grouped(key, " ");
    }
}

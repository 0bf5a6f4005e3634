package godmode.detectors.app.kotlin;

import godmode.code.program.JavaSource;

/**
 * The annotations, calls and addresses of a Kotlin file. It declares no types, so its data flow is
 * not analyzed.
 *
 * @param shown what the scan found, in the model for Java files
 */
public record KotlinSource(JavaSource shown) {}

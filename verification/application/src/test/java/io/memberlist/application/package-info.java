/**
 * Deploys the shop as processes of their own on one PostgreSQL, and replaces or kills them while
 * customers use it. Logs are in {@code target/deployments}.
 */
package io.memberlist.application;
